// What the typed scripts use of the older ones, and of the build.

/** From `start.js`. */
declare const playground: {
  search: string;
  slide: Slide;
  parsed: Promise<void>;
  hasSharedRun(url: string): boolean;
  reducesMotion(): boolean;
  whenShown(): Promise<void>;
  atEnd(end: (kind: string) => void): void;
  fail(kind: string, text: string): void;
  listen(listener: (message: any) => void): void;
};

/** From `launch.js`. A download that fails is tried again by the next call. */
declare const loader: {
  readJson(name: string): Promise<any>;
  ownWords(): Promise<Record<string, string>>;
  decodePoster(poster: string, alt: string): Promise<HTMLImageElement>;
  compilePart(name: string): Promise<WebAssembly.Module>;
  solve(request: object): Promise<any>;
  slideTools(): Promise<any>;
  prefetch(): void;
  nextTask(): Promise<void>;
  once<T>(name: string, load: () => Promise<T>): Promise<T>;
  insist(load: () => Promise<unknown>): Promise<unknown>;
  readText(name: string): Promise<string>;
  readBytes(name: string): Promise<ArrayBuffer>;
  listenToLectureKeys: typeof lectureKeys.listen;
  listenToLecturePointer: typeof lecturePointer.listen;
  turnDeck: typeof earlyDeck.turn;
  askLecture: typeof lectureFrame.ask;
};

/** From `film.js`. */
declare function createProjector(picture: Element, reel: object): (take: object, time: number) => void;

/** From `crates/site-generator/src/assets.rs`. */
declare const BUILD: { homeParameters: string[], topics: string[], neededStyles: string };

/** From `crates/site-generator/src/pages/lectures.rs`. */
declare const LECTURES: { decks: Record<string, string[]>, patterns: string[], successors: Record<string, string> };

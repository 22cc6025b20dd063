// Leads through a wrong decision: its story, its verdict, and then both endings.
// In homework, the story of a wrong idea has no verdict, so its endings follow the last move by themselves.
// raftviz/ui/teaching/export/story_pictures.py prepares the pictures and the words.

/** Return a verdict about a wrong decision. Only an unsafe one is red. */
const mistakeLine = (line, { isUnsafe }) => element(isUnsafe ? "p.judged.broken" : "p.judged", line);

/** Play a story on a `PictureStage`.
 * `lead` shows an element in the column, and gives the main button a text and a function.
 * The missing rule appears with Raft's ending. After that, the button calls `goOn`.
 * With `endsOnPicture`, it calls `goOn` beside the last picture, and only a link leads to both endings. */
function playWrongDecision(stage, story, { question, lead, goOn, endsOnPicture = false }) {
  const { playback, endings, hasPremise, words } = story;
  const [opening, ...moves] = playback.map(({ caption }) => caption);
  const column = (told, showsEndings = false) => {
    const isOver = told === moves.length;
    return element(
      isOver ? "div.own-story" : "div.own-story.unfinished",
      element("p.answered", question),
      element("p.given", words.given),
      hasPremise && element("p.opening", opening),
      element("ol", ...moves.slice(0, told).filter(Boolean).map((text) => element("li", text))),
      isOver && !showsEndings && element("p.outcome", endings[0].caption),
      isOver && words.verdict && mistakeLine(words.verdict, story),
      (showsEndings || (isOver && endsOnPicture)) && story.rule && element("div.explanation", element("p.rule", story.rule)),
      isOver && endsOnPicture && !showsEndings && element("p", button("button.link.compare", compare, words.compare)),
    );
  };
  const compare = () => {
    stage.showEndings(story);
    lead(column(moves.length, true), words.goOn, goOn);
  };
  const sequel = words.verdict ? undefined : compare;
  const onPicture = (index) => {
    const told = column(index);
    if (index < moves.length) lead(told, words.skip, sequel ?? (() => stage.showPlayback(pictures, moves.length)));
    else if (endsOnPicture) lead(told, words.goOn, goOn);
    else lead(told, words.compare ?? words.skip, compare);
    if (index < moves.length) bringIntoView(told, stage.node);
    else bringIntoView(told.querySelector(".judged, .outcome"), $("main").querySelector(".lead"), told);
  };
  const pictures = { pictures: playback, title: "With your answer: picture", onPicture, sequel };
  stage.showPlayback(pictures, 0, !stillness.matches);
}

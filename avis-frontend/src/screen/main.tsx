import { connect } from "@aion/page";
import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import "../base.css";
import { storedLanguage, wordsOf, WordsContext } from "../words";
import "./screen.css";
import { Screen } from "./Screen";

const words = wordsOf(storedLanguage());
document.documentElement.lang = words.language;
const root = document.getElementById("screen");
if (root) {
  createRoot(root).render(
    <StrictMode>
      <WordsContext value={words}>
        <Screen page={connect({ sentences: words.screen.clientErrors, deviceClock: true })} />
      </WordsContext>
    </StrictMode>,
  );
}

import { createContext, useContext } from "react";
import { tryStorage } from "../api/storage";
import { en } from "./en";
import { ja } from "./ja";
import type { Language, Words } from "./words";

export type { Language, Words } from "./words";

const WORDS_BY_LANGUAGE: Record<Language, Words> = { en, ja };
const STORAGE_KEY = "aion.language";

/** Returns the language that the user chose or, failing that, the first supported language among the browser's preferences. */
export function preferredLanguage(userChoice: string | null, browserLanguages: readonly string[]): Language {
  if (userChoice === "en" || userChoice === "ja") return userChoice;
  const supported = browserLanguages.map((tag) => tag.slice(0, 2).toLowerCase()).find((tag) => tag === "en" || tag === "ja");
  return supported === "ja" ? "ja" : "en";
}

export function storedLanguage(): Language {
  const userChoice = tryStorage(() => localStorage.getItem(STORAGE_KEY)) ?? null;
  return preferredLanguage(userChoice, navigator.languages);
}

export function storeLanguage(language: Language) {
  // Without storage, the choice lasts only until the page is reloaded.
  tryStorage(() => localStorage.setItem(STORAGE_KEY, language));
}

export const wordsOf = (language: Language) => WORDS_BY_LANGUAGE[language];

export const WordsContext = createContext<Words>(en);
export const useWords = () => useContext(WordsContext);

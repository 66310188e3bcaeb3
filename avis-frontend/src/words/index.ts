import { createContext, useContext } from "react";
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
  let userChoice: string | null = null;
  try {
    userChoice = localStorage.getItem(STORAGE_KEY);
  } catch {
    // Local storage is disabled.
  }
  return preferredLanguage(userChoice, navigator.languages);
}

export function storeLanguage(language: Language) {
  try {
    localStorage.setItem(STORAGE_KEY, language);
  } catch {
    // Local storage is disabled, so the choice lasts only until the page is reloaded.
  }
}

export const wordsOf = (language: Language) => WORDS_BY_LANGUAGE[language];

export const WordsContext = createContext<Words>(en);
export const useWords = () => useContext(WordsContext);

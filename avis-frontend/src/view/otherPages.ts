/** Imports the separate bundle that contains every page except the pipeline. */
export const importOtherPages = () => import("./OtherPage");

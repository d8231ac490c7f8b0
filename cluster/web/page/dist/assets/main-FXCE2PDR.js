import{yc as a}from"./chunk-3F7Z6WTU.js";import"./chunk-XUZFRRU7.js";export{a as Page};

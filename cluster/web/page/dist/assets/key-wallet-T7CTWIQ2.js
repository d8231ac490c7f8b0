import{d as a,e as b}from"./chunk-VWXMN6VU.js";import"./chunk-IVD5BUGN.js";import"./chunk-3F7Z6WTU.js";import"./chunk-XUZFRRU7.js";export{a as answer,b as answerWithSecret};

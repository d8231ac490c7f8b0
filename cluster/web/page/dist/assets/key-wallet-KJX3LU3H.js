import{d as a,e as b}from"./chunk-7XJLDKNI.js";import"./chunk-6QI4RJLL.js";import"./chunk-GE2T4DUO.js";import"./chunk-T3U6CBFE.js";export{a as answer,b as answerWithSecret};

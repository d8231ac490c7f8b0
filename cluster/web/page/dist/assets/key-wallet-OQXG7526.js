import{b as a,c as b}from"./chunk-W5SNIZCK.js";import"./chunk-JUENU7QI.js";export{a as answer,b as answerWithSecret};

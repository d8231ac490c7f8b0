import{b as a,c as b}from"./chunk-AXYOWT77.js";import"./chunk-THRMWCDW.js";export{a as answer,b as answerWithSecret};

import{d as a,e as b}from"./chunk-WFRCA3AV.js";import"./chunk-WHXZDEEL.js";import"./chunk-LAGSOJ2G.js";export{a as answer,b as answerWithSecret};

import{d as a,e as b}from"./chunk-2RVVCRHF.js";import"./chunk-IVD5BUGN.js";import"./chunk-NUP6ZRTA.js";import"./chunk-6B5VW6FX.js";export{a as answer,b as answerWithSecret};

import{d as a,e as b}from"./chunk-M5UJJPDV.js";import"./chunk-6QI4RJLL.js";import"./chunk-YF72VYU4.js";import"./chunk-7TXQGNMD.js";export{a as answer,b as answerWithSecret};

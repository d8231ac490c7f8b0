import{d as a,e as b}from"./chunk-CPNNNEKH.js";import"./chunk-6QI4RJLL.js";import"./chunk-VJZBCRWG.js";import"./chunk-T3U6CBFE.js";export{a as answer,b as answerWithSecret};

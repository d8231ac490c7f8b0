import{d as a,e as b}from"./chunk-GMC5K4Y2.js";import"./chunk-6QI4RJLL.js";import"./chunk-ETPKJ6YW.js";import"./chunk-T3U6CBFE.js";export{a as answer,b as answerWithSecret};

import{d as a,e as b}from"./chunk-26GUGQUX.js";import"./chunk-IVD5BUGN.js";import"./chunk-4PZDRIHS.js";import"./chunk-EW5OMJWM.js";export{a as answer,b as answerWithSecret};

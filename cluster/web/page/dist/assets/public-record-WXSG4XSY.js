import{a,b,c}from"./chunk-OVLJM6CC.js";import"./chunk-YHKTFLFA.js";import"./chunk-4PZDRIHS.js";import"./chunk-EW5OMJWM.js";export{c as GiftList,b as QuestionHistory,a as editView};

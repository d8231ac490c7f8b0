import{xc as a}from"./chunk-4PZDRIHS.js";import"./chunk-EW5OMJWM.js";export{a as Page};

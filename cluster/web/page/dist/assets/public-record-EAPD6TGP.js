import{b as a,c as b,d as c}from"./chunk-2DMZVZEP.js";import"./chunk-BNOG2JFA.js";import"./chunk-X3FGRMSB.js";import"./chunk-KIW2QMXF.js";export{c as GiftList,b as QuestionHistory,a as editView};

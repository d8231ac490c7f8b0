import{b as a,c as b,d as c}from"./chunk-BCO3NCLU.js";import"./chunk-O6QIK65Y.js";import"./chunk-A6E2MVYL.js";export{c as GiftList,b as QuestionHistory,a as editView};

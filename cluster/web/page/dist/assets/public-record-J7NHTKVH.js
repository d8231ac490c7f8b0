import{a,b,c}from"./chunk-SL5OR2OZ.js";import"./chunk-5CKT3UMO.js";import"./chunk-GE2T4DUO.js";import"./chunk-T3U6CBFE.js";export{c as GiftList,b as QuestionHistory,a as editView};

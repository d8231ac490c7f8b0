import{a,b,c}from"./chunk-HAI7EBGQ.js";import"./chunk-W4UPJ3OZ.js";import"./chunk-VJZBCRWG.js";import"./chunk-T3U6CBFE.js";export{c as GiftList,b as QuestionHistory,a as editView};

import{b as a,c as b,d as c}from"./chunk-J54HD2MP.js";import"./chunk-5KD26EHA.js";import"./chunk-XJC4FHYN.js";import"./chunk-6BYCCFAX.js";export{c as GiftList,b as QuestionHistory,a as editView};

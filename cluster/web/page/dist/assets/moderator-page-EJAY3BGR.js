import{a as Se}from"./chunk-4LTWLS4F.js";import{b as Q}from"./chunk-NRUHDIDY.js";import{j as qe}from"./chunk-ODV6R5PO.js";import{a as Re,b as de,e as ee,f as ue}from"./chunk-NI7SLFT5.js";import"./chunk-TM2WUDPL.js";import{a as y,b as k,c as v}from"./chunk-LURBRU2V.js";import"./chunk-EYSWTGEH.js";import{b as I}from"./chunk-SSWG2F2R.js";import{A as ge,C as j,F as we,Ja as Z,Ka as ce,O as $e,a as p,aa as ye,b as i,c as u,d as $,e as d,ea as ke,f as be,ha as q,i as n,la as X,n as fe,t as ve,v as G,w as O,ya as P,z as J}from"./chunk-LBEBO2O2.js";var We=1e3,Ye=["request_failed","idempotency_key_reused","field_invalid","question_cancelled","not_found"],Ve={ask:"new question",ban:"banned",unban:"ended the ban of",give:"gave play money to",forget:"deleted",appoint:"appointed",dismiss:"dismissed",recover:"made a recovery link for",become_founder:"became a founder:",begin_season:"began a season",top_up:"topped everybody up",invite:"made an invitation"},x=class{constructor(){this.isBusy=!1;this.note="";this.#t=G()}#t;async send(l,e){if(this.isBusy)return;this.#e("",!0);let t;try{t=await J(`/v1/moderation/questions${l}`,e,this.#t)}catch(s){return void this.#s(s)}for(this.#t=G();t.state==="waiting"&&!t.summary;)this.#e("Saved. It happens as soon as the exchange is ready. You need not send it again.",!0),await new Promise(s=>setTimeout(s,We)),t=await O(`/v1/moderation/requests/${t.id}`).catch(()=>t);return this.#e(t.state==="failed"?R(t.reason):""),t.state==="failed"?void 0:t}#s(l){let{status:e,code:t}=l instanceof ve?l:{status:"unknown",code:""};Ye.includes(t)&&(this.#t=G()),t==="idempotency_key_reused"?this.#e("Your first try has arrived. Check it before you send this."):e==="unknown"?this.#e("No answer came. Tap again: it will not happen twice."):this.#e(R(j(l)))}#e(l,e=!1){Object.assign(this,{note:l,isBusy:e}),ke()}},R=a=>a.replace(/^./,l=>l.toUpperCase()).replace(/\.?$/,"."),te=async(a="")=>(await O(`/v1/moderation/requests${a&&`?subject=${a}`}`)).data;function se(a){let l=R(a.summary||`${Ve[a.action]??a.action} ${a.subject}`.trim()).slice(0,-1),e=/^event (\d+)/.exec(a.subject)?.[1],t={done:"",waiting:`Waiting: ${a.reason||"it has not run yet"}.`,failed:`Failed: ${a.reason}.`};return n`<li>
    ${e?n`<a href="/events/${e}">${l}</a>`:l}
    <small><bdi>${a.asked_by}</bdi> · ${ye(a.asked_at)}</small>
    ${t[a.state]&&n`<small><b>${t[a.state]}</b></small>`}
  </li>`}var Ke={"10 min":10,"1 hour":60,"1 day":1440,"1 week":10080},me={"1 minute":60,"5 minutes":300,"1 hour":3600,"1 day":86400},ze=320,Ee=a=>new Date(a-new Date(a).getTimezoneOffset()*6e4).toISOString().slice(0,16);async function Fe(a){let l=await createImageBitmap(a).catch(()=>{throw new Error("This browser cannot read that file. Choose a JPEG or PNG picture.")}),[e,t]=[Math.min(l.width,l.height),ze],s=Object.assign(document.createElement("canvas"),{width:t,height:t}),r=Object.assign(s.getContext("2d"),{fillStyle:"white",imageSmoothingQuality:"high"});return r.fillRect(0,0,t,t),r.drawImage(l,(l.width-e)/2,(l.height-e)/2,e,e,0,0,t,t),s.toDataURL("image/jpeg",.9).split(",")[1]}var Ge=n`<small>Members see that a text was changed, and what it said before.</small>
  <label class="hide-earlier"
    ><input type="checkbox" name="hide" />Hide what it said before, if that was abusive</label
  >`,A,S,C,ie,b,Te,_e,xe,Ce,Ne,ne,ae,Oe,g=class extends q{constructor(){super(...arguments);u(this,b);this.edits=!1;this.kind="single";this.picture="";this.pictureNote="";this.isUploading=!1;u(this,A,new x);u(this,S,{title:"",description:"",category:"",picture:"",ends:""});u(this,C,[]);u(this,ie,{capture:!0,handleEvent:({target:e})=>e.closest("details")?.setAttribute("open","")});u(this,ne,async({target:e})=>{let t=e;if(t.files?.[0]){[this.isUploading,this.pictureNote]=[!0,"Sending the picture\u2026"];try{let s=await Fe(t.files[0]);this.picture=(await J("/v1/moderation/pictures",{content:s})).picture,this.pictureNote=""}catch(s){this.pictureNote=R(j(s))}this.isUploading=!1,t.value=""}});u(this,ae,async e=>{e.preventDefault();let t=Object.fromEntries(new FormData(e.currentTarget)),{title:s,description:r,category:m,ends:c=i(this,S).ends}=t,w=Object.entries({title:s,description:r,category:m,picture:this.picture}),h=this.edits?i(this,S):{},N={...Object.fromEntries(w.filter(([Le,Be])=>Be!==h[Le])),...c!==h.ends&&{closes_at:c?new Date(c).getTime():0},...this.edits?{...d(this,b,Oe).call(this,t),hide_earlier:"hide"in t}:Je(t)},he=await i(this,A).send(this.edits?`/${this.about.id}/edit`:"",N);he&&this.isConnected&&this.dispatchEvent(new CustomEvent("sent",{detail:he}))})}willUpdate(){let{about:e,edits:t}=this;if(this.hasUpdated||!e)return;let{name:s,description:r,category:m,markets:c,closes_at:w}=e,h=t?s:X(e);this.picture=e.picture?.split("/").pop()??"",$(this,S,{title:h,description:r,category:m,picture:this.picture,ends:t&&w?Ee(w):""}),(c.length>1||t&&c[0]?.name!==s)&&$(this,C,c.map(N=>({market:N.id,title:N.name}))),c.length>1&&(this.kind="several")}render(){let{title:e,description:t,category:s}=i(this,S);return n`<form class="fields" @submit=${i(this,ae)} @invalid=${i(this,ie)}>
      <label
        >Question<input name="title" dir="auto" required maxlength="300" autocomplete="off" .value=${e}
      /></label>
      ${this.edits?d(this,b,Te).call(this):d(this,b,_e).call(this)}
      ${this.edits&&this.about.markets.every(P)?"":d(this,b,xe).call(this)}
      <label
        >Details (optional)<textarea
          name="description"
          dir="auto"
          rows="2"
          maxlength="20000"
          .value=${t}
        ></textarea>
      </label>
      ${d(this,b,Ce).call(this)}
      <details>
        <summary>More options</summary>
        <div class="fields">
          <label>Category<input name="category" maxlength="100" .value=${s} /></label>
          ${this.edits?"":d(this,b,Ne).call(this)}
        </div>
      </details>
      ${this.edits?Ge:""}
      <p role="status">${i(this,A).note}</p>
      <button class="main" ?disabled=${i(this,A).isBusy||this.isUploading}>${this.edits?"Save":"Ask"}</button>
    </form>`}};A=new WeakMap,S=new WeakMap,C=new WeakMap,ie=new WeakMap,b=new WeakSet,Te=function(){return i(this,C).map(({market:e,title:t},s)=>n`<label
          >Answer ${s+1}<input name="answer-${e}" dir="auto" required maxlength="300" .value=${t}
        /></label>`)},_e=function(){let[e,t]=[i(this,C).map(({title:r})=>r).join(`
`),this.kind==="single"];return n`${Q("kind","Kind",{single:"Yes or no",several:"Several answers"},this.kind,r=>this.kind=r)}
      <label ?hidden=${t}
        >Answers, one in each line<textarea
          name="answers"
          dir="auto"
          rows="4"
          required
          ?disabled=${t}
          .value=${e}
        ></textarea>
      </label>`},xe=function(){let e=t=>{this.querySelector('[name="ends"]').value=Ee(fe()+t*6e4)};return n`<div>
      <label
        >Betting ends (optional)<input
          name="ends"
          type="datetime-local"
          max="2100-01-01T00:00"
          .value=${i(this,S).ends}
      /></label>
      <p class="tools">
        ${Object.entries(Ke).map(([t,s])=>n`<button type="button" @click=${()=>e(s)}>${t}</button>`)}
      </p>
    </div>`},Ce=function(){let e=n`<p class="tools">
      <img class="picture" src="/v1/pictures/${this.picture}" alt="Chosen" />
      <button type="button" @click=${()=>this.picture=""}>Remove</button>
    </p>`;return n`<div>
      <label>Picture (optional)<input type="file" accept="image/*" @change=${i(this,ne)} /></label>
      ${this.picture&&e}
      <p role="status">${this.pictureNote}</p>
    </div>`},Ne=function(){let e=this.kind==="single",t=this.about?.markets[0]?.challenge_seconds,s=Object.values(me).find(r=>r===t)??me["5 minutes"];return n`<label ?hidden=${!e}
        >Starting chance of YES, in percent<input
          name="chance"
          type="number"
          required
          min="2"
          max="98"
          value="50"
          ?disabled=${!e}
      /></label>
      <label
        >Liquidity in ${we}: with more, bets move the price less<input
          name="liquidity"
          type="number"
          required
          min="10"
          max="10000000"
          value="2000"
      /></label>
      <label
        >Time to correct a result<select name="window">
          ${Object.entries(me).map(([r,m])=>n`<option value=${m} ?selected=${m===s}>${r}</option>`)}
        </select></label
      >`},ne=new WeakMap,ae=new WeakMap,Oe=function(e){return{answers:i(this,C).filter(({market:s,title:r})=>e[`answer-${s}`]!==r).map(({market:s})=>({market:s,title:e[`answer-${s}`]}))}},p([k({attribute:!1})],g.prototype,"about",2),p([k({type:Boolean})],g.prototype,"edits",2),p([v()],g.prototype,"kind",2),p([v()],g.prototype,"picture",2),p([v()],g.prototype,"pictureNote",2),p([v()],g.prototype,"isUploading",2),g=p([y("question-form")],g);var Je=({answers:a="",chance:l,liquidity:e,window:t})=>({answers:a.split(`
`).map(s=>s.trim()).filter(Boolean),...l&&{chance:Number(l)},liquidity:Number(e),challenge_seconds:Number(t)});var je={resolve:"Resolve",correct:"Correct",close:"Close betting",edit:"Edit",cancel:"Cancel and refund"},Xe=1200,Ze=[["day",86400],["hour",3600],["minute",60],["second",1]];function Qe(a){let[l,e]=Ze.find(([,t])=>a%t===0);return new Intl.RelativeTimeFormat("en").format(a/e,l)}var T,H,B,_,o,D,M,Ie,Ae,De,Me,He,re,W,L,E=class extends q{constructor(){super(...arguments);u(this,o);this.winner="";u(this,T,new x);u(this,H,"");u(this,B);u(this,_,new I(()=>te(i(this,H))));u(this,re,async e=>{e.preventDefault();let t=new FormData(e.currentTarget).get("evidence"),s={market:this.market.id,...this.winner&&{winner:Number(this.winner),evidence:t}},r=i(this,T);await r.send(`/${this.about.id}/${this.action}`,s)&&r===i(this,T)?i(this,W).call(this):d(this,o,L).call(this)});u(this,W,()=>{this.querySelector("dialog")?.close(),d(this,o,L).call(this),setTimeout(()=>this.isConnected&&d(this,o,L).call(this),Xe)})}connectedCallback(){super.connectedCallback();let e=()=>i(this,_).value?.some(({state:t})=>t==="waiting");$(this,B,setInterval(()=>e()&&d(this,o,L).call(this),Z))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(i(this,B))}willUpdate(){let e=`event ${this.about.id}${i(this,o,D)?` market ${this.market.id}`:""}`;e!==i(this,H)&&($(this,H,e),this.action=i(this,_).value=void 0,i(this,_).start())}render(){let[e,t]=[i(this,o,M),i(this,_).value??[]],s=e.filter(({result:h})=>h===null),r=t.filter(({action:h})=>h==="cancel").map(({state:h})=>h),m=r.includes("waiting")||r.includes("done")&&!s.length,c=(h,N=!0)=>N&&(!m||h==="edit")?n`<button @click=${()=>d(this,o,Ie).call(this,h)}>${je[h]}</button>`:"",w=`/moderate/new?like=${this.about.id}${i(this,o,D)?`&market=${this.market.id}`:""}`;return n`<section class="panel" aria-label="For moderators">
      ${i(this,o,D)?n`<b>${this.market.name}</b>`:""}
      <p class="tools">
        ${c(s.some(({proposal:h})=>h)?"correct":"resolve",s.length>0)}
        ${c("close",!e.every(P))} ${c("edit")}
        <button @click=${()=>ee(w)}>Ask again</button>
        ${c("cancel")}
      </p>
      ${t[0]?n`<ul class="record">
              ${se(t[0])}
            </ul>`:""}
      ${this.action?d(this,o,Ae).call(this,this.action):""}
    </section>`}};T=new WeakMap,H=new WeakMap,B=new WeakMap,_=new WeakMap,o=new WeakSet,D=function(){return this.about.kind==="independent"&&this.about.markets.length>1},M=function(){return i(this,o,D)?[this.market]:this.about.markets.map(e=>ce.fresh(e))},Ie=async function(e){[this.action,this.winner,be(this,T)._]=[e,"",new x],await this.updateComplete,this.querySelector("dialog")?.showModal()},Ae=function(e){return n`<dialog class="panel" aria-labelledby="tools-title" @close=${()=>this.action=void 0}>
      <div class="bar">
        <h2 id="tools-title">${je[e]}</h2>
        <button class="close" aria-label="Back" @click=${()=>this.querySelector("dialog")?.close()}>✕</button>
      </div>
      ${e==="edit"?n`<question-form edits .about=${this.about} @sent=${i(this,W)}></question-form>`:d(this,o,De).call(this,e)}
    </dialog>`},De=function(e){let t=e==="resolve"||e==="correct",s=this.about.kind==="independent"?{[` ${this.market.id}`]:"Yes"," 0":"No"}:Object.fromEntries(i(this,o,M).map(({id:m,name:c})=>[` ${m}`,c])),r=n`<div class="winners">
        ${Q("winner","Result",s,this.winner,m=>this.winner=m)}
      </div>
      <label>How do you know? (optional)<input name="evidence" dir="auto" autocomplete="off" /></label>`;return n`<form class="fields" @submit=${i(this,re)}>
      <b dir="auto">${i(this,o,D)?this.market.name:X(this.about)}</b>
      ${t?r:""}
      <p>${d(this,o,Me).call(this,e)}</p>
      ${e==="close"?"":d(this,o,He).call(this)}
      <p role="status">${i(this,T).note}</p>
      <button class="main" ?disabled=${i(this,T).isBusy||t&&!this.winner}>Confirm</button>
    </form>`},Me=function(e){if(e==="close")return"Nobody can bet after this, and betting cannot open again.";let t=Math.max(...i(this,o,M).map(m=>m.result===null&&m.challenge_seconds||0)),s=t?Qe(t):"at once";return e==="cancel"?`Losses are returned and gains are taken back ${s}. You cannot undo this.`:`${i(this,o,M).every(P)?"":"Betting ends now. "}Winners are paid ${s}. ${t?"Until then, you can correct the result.":""}`},He=function(){let e=i(this,o,M).flatMap(({id:t,name:s},r,m)=>ce.positions.filter(({market:c})=>c===t).flatMap(c=>Object.entries({YES:Number(c.yes),NO:Number(c.no)})).filter(([,c])=>c).map(([c,w])=>`${$e(w)} ${c}${m.length>1?` of ${s}`:""}`));return e.length?n`<p><b>You hold ${e.join(" and ")}.</b> Other moderators will see that.</p>`:""},re=new WeakMap,W=new WeakMap,L=function(){i(this,_).start(),this.dispatchEvent(new Event("changed"))},p([k({attribute:!1})],E.prototype,"about",2),p([k({attribute:!1})],E.prototype,"market",2),p([v()],E.prototype,"action",2),p([v()],E.prototype,"winner",2),E=p([y("question-tools")],E);var Ue="/v1/moderation/webhook",oe=class extends q{render(){return Re()[1]==="new"?qe(location.search,n`<new-question .like=${Number(de("like"))}></new-question>`):n`<moderator-overview></moderator-overview>`}};oe=p([y("moderator-page")],oe);var K,Y=class extends q{constructor(){super(...arguments);this.like=0;u(this,K,new I(async()=>{let e=await O(`/v1/events/${this.like}`),t=e.markets.find(({id:s})=>s===Number(de("market")));return t?{...e,name:t.name,markets:[t]}:e}))}firstUpdated(){this.like&&i(this,K).start()}render(){ue("New question");let e=({detail:s})=>{ee(`/events/${s.subject.split(" ")[1]}`,!0),scrollTo(0,0)},t=s=>n`<question-form .about=${s} @sent=${e}></question-form>`;return n`<h1>New question</h1>
      ${this.like?i(this,K).show(t):t()}`}};K=new WeakMap,p([k({attribute:!1})],Y.prototype,"like",2),Y=p([y("new-question")],Y);var z,U,F,f,le,Pe,pe,V=class extends q{constructor(){super(...arguments);u(this,f);this.note="";u(this,z,new I(()=>te()));u(this,U,new I(()=>O(Ue)));u(this,F)}connectedCallback(){super.connectedCallback(),d(this,f,le).call(this),$(this,F,setInterval(()=>document.hidden||d(this,f,le).call(this),Z))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(i(this,F))}render(){return ue("Moderate"),n`<h1>Moderate</h1>
      <p class="tools">
        <a class="button main" href="/moderate/new">New question</a><a class="button" href="/members">Members</a>
      </p>
      <p>To resolve, edit or cancel a question, open its page.</p>
      ${i(this,U).value?d(this,f,Pe).call(this,i(this,U).value):""}
      <h2>Who did what</h2>
      ${i(this,z).show(e=>e.length?n`<ul class="record">
              ${e.map(se)}
            </ul>`:n`<p class="empty">Nothing yet.</p>`)}`}};z=new WeakMap,U=new WeakMap,F=new WeakMap,f=new WeakSet,le=function(){i(this,z).start(),Se()==="founder"&&i(this,U).start()},Pe=function({host:e,trouble:t}){return n`<form class="panel fields" @submit=${async r=>{r.preventDefault();let m=r.currentTarget;await d(this,f,pe).call(this,String(new FormData(m).get("url"))),this.note||m.reset()}}>
      <h2>Discord or Slack</h2>
      <p>
        ${e?`New questions and results go to ${e}.`:"Make a webhook for a channel there, and paste its address. New questions and results then appear in it."}
      </p>
      <label>Address of the webhook<input name="url" type="url" required autocomplete="off" /></label>
      <p role="status">${this.note||t&&R(t)}</p>
      <p class="tools">
        <button>Connect</button>
        ${e&&n`<button type="button" @click=${()=>d(this,f,pe).call(this,"")}>Disconnect</button>`}
      </p>
    </form>`},pe=async function(e){this.note=await ge(Ue,{url:e}).then(()=>"",t=>R(j(t))),d(this,f,le).call(this)},p([v()],V.prototype,"note",2),V=p([y("moderator-overview")],V);export{V as ModeratorOverview,oe as ModeratorPage,Y as NewQuestion};

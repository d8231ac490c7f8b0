import{c as Ie}from"./chunk-OAKAT4QP.js";import"./chunk-CKO7I4XS.js";import"./chunk-RJSRNDHF.js";import"./chunk-CV3AKEPJ.js";import{a as je,b as De}from"./chunk-U7IF7L73.js";import{B as _e,Db as H,Fb as Le,J as xe,Ra as Ce,V as ie,a as n,ca as L,d as S,e as E,f as g,fa as F,g as Re,ka as se,l as Se,la as fe,n as T,na as P,ob as Ne,p as Ee,r as ee,s as _,tb as Oe,ub as be,v as te,vb as Ae,w as Te,xb as ne,y as N,yb as ge}from"./chunk-RMJZZPJO.js";import{a as h,b as i,c as u,d as R,e as c,f as ke,m as qe,n as pe}from"./chunk-TFBKVSUY.js";var nt=1e3,at=["request_failed","idempotency_key_reused","field_invalid","question_cancelled","changed_meanwhile","not_found"],rt={ask:"new question",ban:"banned",unban:"ended the ban of",give:"gave play money to",take_back:"takes a gift back from",suspend:"stops the result of",forget:"deleted",appoint:"appointed",dismiss:"dismissed",recover:"made a recovery link for",become_founder:"became a founder:",begin_season:"began a season",top_up:"topped everybody up",invite:"made an invitation"},O=class{constructor(){this.isBusy=!1;this.note="";this.#t=ee()}#t;async send(l,e){if(this.isBusy)return;this.#e("",!0);let t;try{t=await te(`/v1/moderation/questions${l}`,e,this.#t)}catch(s){return void this.#i(s)}for(this.#t=ee();t.state==="waiting"&&!t.summary;)this.#e("Saved. It happens as soon as the exchange is ready. You need not send it again.",!0),await new Promise(s=>setTimeout(s,nt)),t=await _(`/v1/moderation/requests/${t.id}`).catch(()=>t);return this.#e(t.state==="failed"?$(t.reason):""),t.state==="failed"?void 0:t}#i(l){let{status:e,code:t}=l instanceof Ee?l:{status:"unknown",code:""};at.includes(t)&&(this.#t=ee()),t==="idempotency_key_reused"?this.#e("Your first try has arrived. Check it before you send this."):e==="unknown"?this.#e("No answer came. Tap again: it will not happen twice."):this.#e($(N(l)))}#e(l,e=!1){Object.assign(this,{note:l,isBusy:e}),Se()}},$=a=>a.replace(/^./,l=>l.toUpperCase()).replace(/\.?$/,"."),Pe=async a=>(await _(`/v1/moderation/requests?event=${a}`)).data,we=a=>a.summary||`${rt[a.action]??a.action} ${a.member??a.subject.replace(/ texts$/,"")}`.trim();function ae(a,l=""){let e=$(we(a)).slice(0,-1),t=/^event (\d+)/.exec(a.subject)?.[1],s={done:"",waiting:`Waiting: ${a.reason||"it has not run yet"}.`,failed:`Failed: ${a.reason}.`};return n`<li>
    ${t?n`<a href="/events/${t}">${e}</a>`:e} ${a.changes.map(r=>De(r))}
    <small><bdi>${a.asked_by}</bdi> · ${ie(a.asked_at)}</small>
    ${s[a.state]&&n`<small><b>${s[a.state]}</b></small>`} ${l}
  </li>`}var ot={"10 min":10,"1 hour":60,"1 day":1440,"1 week":10080},$e={"1 minute":60,"5 minutes":300,"1 hour":3600,"1 day":86400},lt=320,He=a=>new Date(a-new Date(a).getTimezoneOffset()*6e4).toISOString().slice(0,16);async function ct(a){let l=await createImageBitmap(a).catch(()=>{throw new Error("This browser cannot read that file. Choose a JPEG or PNG picture.")}),[e,t]=[Math.min(l.width,l.height),lt],s=Object.assign(document.createElement("canvas"),{width:t,height:t}),r=Object.assign(s.getContext("2d"),{fillStyle:"white",imageSmoothingQuality:"high"});return r.fillRect(0,0,t,t),r.drawImage(l,(l.width-e)/2,(l.height-e)/2,e,e,0,0,t,t),s.toDataURL("image/jpeg",.9).split(",")[1]}var dt=n`<small>Everybody sees what you changed, and which shares you hold.</small>
  <label class="hide-earlier"
    ><input type="checkbox" name="hide" />Hide what it said before, if that was abusive</label
  >`,M,y,x,f,re,U,oe,Me,Ue,Be,We,Ve,le,ce,Ye,v=class extends T{constructor(){super(...arguments);u(this,f);this.edits=!1;this.kind="single";this.picture="";this.pictureNote="";this.isUploading=!1;u(this,M,new O);u(this,y,{title:"",description:"",category:"",picture:"",ends:""});u(this,x,[]);u(this,U,()=>pe(i(this,f,re),{...Object.fromEntries(new FormData(this.querySelector("form"))),picture:this.picture}));u(this,oe,{capture:!0,handleEvent:({target:e})=>e.closest("details")?.setAttribute("open","")});u(this,le,async({target:e})=>{let t=e;if(t.files?.[0]){[this.isUploading,this.pictureNote]=[!0,"Sending the picture\u2026"];try{let s=await ct(t.files[0]);this.picture=(await te("/v1/moderation/pictures",{content:s})).picture,this.pictureNote="",i(this,U).call(this)}catch(s){this.pictureNote=$(N(s))}this.isUploading=!1,t.value=""}});u(this,ce,async e=>{e.preventDefault();let t=Object.fromEntries(new FormData(e.currentTarget)),{title:s,description:r,category:m,ends:d=i(this,y).ends}=t,q=Object.entries({title:s,description:r,category:m,picture:this.picture}),p=this.edits?i(this,y):{},D={...Object.fromEntries(q.filter(([it,st])=>st!==p[it])),...d!==p.ends&&{closes_at:d?new Date(d).getTime():0},...this.edits?{...c(this,f,Ye).call(this,t),hide_earlier:"hide"in t}:ut(t)},he=await i(this,M).send(this.edits?`/${this.about.id}/edit`:"",D);he&&pe(i(this,f,re)),he&&this.isConnected&&this.dispatchEvent(new CustomEvent("sent",{detail:he}))})}willUpdate(){let{about:e,edits:t}=this;if(this.hasUpdated||!e)return;let{name:s,description:r,category:m,markets:d,closes_at:q}=e,p=t?s:L(e);this.picture=e.picture?.split("/").pop()??"",R(this,y,{title:p,description:r,category:m,picture:this.picture,ends:t&&q?He(q):""}),(d.length>1||t&&d[0]?.name!==s)&&R(this,x,d.map(D=>({market:D.id,title:D.name}))),d.length>1&&(this.kind="several")}firstUpdated(){let{kind:e,picture:t,...s}=qe(i(this,f,re))??{};(e==="single"||e==="several")&&(this.kind=e),this.picture=t??this.picture;for(let r of this.querySelectorAll("[name]:not([type=radio], [type=checkbox])"))r.value=s[r.name]??r.value}render(){let{title:e,description:t,category:s}=i(this,y);return n`<form
      class="fields"
      @submit=${i(this,ce)}
      @input=${i(this,U)}
      @click=${i(this,U)}
      @invalid=${i(this,oe)}
    >
      <label
        >Question<input name="title" dir="auto" required maxlength="300" autocomplete="off" .value=${e}
      /></label>
      ${this.edits?c(this,f,Me).call(this):c(this,f,Ue).call(this)}
      ${this.edits&&this.about.markets.every(F)?"":c(this,f,Be).call(this)}
      <label
        >Details (optional)<textarea
          name="description"
          dir="auto"
          rows="2"
          maxlength="20000"
          .value=${t}
        ></textarea>
      </label>
      ${c(this,f,We).call(this)}
      <details>
        <summary>More options</summary>
        <div class="fields">
          <label>Category<input name="category" maxlength="100" .value=${s} /></label>
          ${this.edits?"":c(this,f,Ve).call(this)}
        </div>
      </details>
      ${this.edits?dt:""}
      <p role="status">${i(this,M).note}</p>
      <button class="main" ?disabled=${i(this,M).isBusy||this.isUploading}>${this.edits?"Save":"Ask"}</button>
    </form>`}};M=new WeakMap,y=new WeakMap,x=new WeakMap,f=new WeakSet,re=function(){return`question ${JSON.stringify([this.edits,this.about?.id,i(this,y),i(this,x)])}`},U=new WeakMap,oe=new WeakMap,Me=function(){return i(this,x).map(({market:e,title:t},s)=>n`<label
          >Answer ${s+1}<input name="answer-${e}" dir="auto" required maxlength="300" .value=${t}
        /></label>`)},Ue=function(){let[e,t]=[i(this,x).map(({title:r})=>r).join(`
`),this.kind==="single"];return n`${H("kind","Kind",{single:"Yes or no",several:"Several answers"},this.kind,r=>this.kind=r)}
      <label ?hidden=${t}
        >Answers, one in each line<textarea
          name="answers"
          dir="auto"
          rows="4"
          required
          ?disabled=${t}
          .value=${e}
        ></textarea>
      </label>`},Be=function(){let e=t=>{this.querySelector('[name="ends"]').value=He(Re()+t*6e4)};return n`<div>
      <label
        >Betting ends (optional)<input
          name="ends"
          type="datetime-local"
          max="2100-01-01T00:00"
          .value=${i(this,y).ends}
      /></label>
      <p class="tools">
        ${Object.entries(ot).map(([t,s])=>n`<button type="button" @click=${()=>e(s)}>${t}</button>`)}
      </p>
    </div>`},We=function(){let e=n`<p class="tools">
      <img class="picture" src="/v1/pictures/${this.picture}" alt="Chosen" />
      <button type="button" @click=${()=>this.picture=""}>Remove</button>
    </p>`;return n`<div>
      <label>Picture (optional)<input type="file" accept="image/*" @change=${i(this,le)} /></label>
      ${this.picture&&e}
      <p role="status">${this.pictureNote}</p>
    </div>`},Ve=function(){let e=this.kind==="single",t=this.about?.markets[0]?.challenge_seconds,s=Object.values($e).find(r=>r===t)??$e["5 minutes"];return n`<label ?hidden=${!e}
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
        >Liquidity in ${_e}: with more, bets move the price less<input
          name="liquidity"
          type="number"
          required
          min="10"
          max="10000000"
          value="2000"
      /></label>
      <label
        >Time to correct a result<select name="window">
          ${Object.entries($e).map(([r,m])=>n`<option value=${m} ?selected=${m===s}>${r}</option>`)}
        </select></label
      >`},le=new WeakMap,ce=new WeakMap,Ye=function(e){return{answers:i(this,x).filter(({market:s,title:r})=>e[`answer-${s}`]!==r).map(({market:s})=>({market:s,title:e[`answer-${s}`]}))}},h([E({attribute:!1})],v.prototype,"about",2),h([E({type:Boolean})],v.prototype,"edits",2),h([g()],v.prototype,"kind",2),h([g()],v.prototype,"picture",2),h([g()],v.prototype,"pictureNote",2),h([g()],v.prototype,"isUploading",2),v=h([S("question-form")],v);var ut=({answers:a="",chance:l,liquidity:e,window:t})=>({answers:a.split(`
`).map(s=>s.trim()).filter(Boolean),...l&&{chance:Number(l)},liquidity:Number(e),challenge_seconds:Number(t)});var Fe={resolve:"Resolve",correct:"Correct",close:"Close betting",edit:"Edit",cancel:"Cancel and refund"},mt=1200,ht=[["day",86400],["hour",3600],["minute",60],["second",1]];function pt(a){let[l,e]=ht.find(([,t])=>a%t===0);return new Intl.RelativeTimeFormat("en").format(a/e,l)}var C,A,G,w,o,B,de,Ke,W,Ge,ze,Je,Xe,Ze,ue,V,K,k=class extends T{constructor(){super(...arguments);u(this,o);this.winner="";this.seenAt=0;u(this,C,new O);u(this,A,"");u(this,G);u(this,w,new P(()=>Pe(this.about.id)));u(this,ue,async e=>{e.preventDefault();let t=new FormData(e.currentTarget).get("evidence"),s={market:this.market.id,seen_at:this.seenAt,...this.winner&&{winner:Number(this.winner),evidence:t}},r=i(this,C);await r.send(`/${this.about.id}/${this.action}`,s)&&r===i(this,C)?i(this,V).call(this):c(this,o,K).call(this)});u(this,V,()=>{this.querySelector("dialog")?.close(),c(this,o,K).call(this),setTimeout(()=>this.isConnected&&c(this,o,K).call(this),mt)})}connectedCallback(){super.connectedCallback();let e=()=>i(this,w).value?.some(({state:t})=>t==="waiting");R(this,G,setInterval(()=>e()?c(this,o,K).call(this):document.hidden||i(this,w).start(),se))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(i(this,G))}willUpdate(){let e=`event ${this.about.id}${i(this,o,B)?` market ${this.market.id}`:""}`;e!==i(this,A)&&(R(this,A,e),this.action=i(this,w).value=void 0,i(this,w).start())}render(){let[e,t]=[i(this,o,W),i(this,o,de).filter(({subject:p})=>p===i(this,A))],s=e.filter(({result:p})=>p===null),r=t.filter(({action:p})=>p==="cancel").map(({state:p})=>p),m=r.includes("waiting")||r.includes("done")&&!s.length,d=(p,D=!0)=>D&&(!m||p==="edit")?n`<button ?disabled=${!i(this,w).value} @click=${()=>c(this,o,Ge).call(this,p)}>
            ${Fe[p]}
          </button>`:"",q=`/moderate/new?like=${this.about.id}${i(this,o,B)?`&market=${this.market.id}`:""}`;return n`<section class="panel" aria-label="For moderators">
      ${i(this,o,B)?n`<b>${this.market.name}</b>`:""}
      <p class="tools">
        ${d(s.some(({proposal:p})=>p)?"correct":"resolve",s.length>0)}
        ${d("close",!e.every(F))} ${d("edit")}
        <button @click=${()=>ne(q)}>Ask again</button>
        ${d("cancel")}
      </p>
      ${t[0]?n`<ul class="record">
              ${ae(t[0])}
            </ul>`:""}
      ${this.action?c(this,o,ze).call(this,this.action):""}
    </section>`}};C=new WeakMap,A=new WeakMap,G=new WeakMap,w=new WeakMap,o=new WeakSet,B=function(){return this.about.kind==="independent"&&this.about.markets.length>1},de=function(){return(i(this,w).value??[]).filter(({subject:e})=>e===i(this,A)||e.endsWith(" texts"))},Ke=function(){return i(this,o,de).find(e=>e.asked_at>this.seenAt&&e.state!=="failed"&&!e.is_own)},W=function(){return i(this,o,B)?[this.market]:this.about.markets.map(e=>fe.fresh(e))},Ge=async function(e){[this.action,this.winner,ke(this,C)._]=[e,"",new O],this.seenAt=i(this,o,de)[0]?.asked_at??0,await this.updateComplete,this.querySelector("dialog")?.showModal()},ze=function(e){let t=i(this,o,Ke);return n`<dialog class="panel" aria-labelledby="tools-title" @close=${()=>this.action=void 0}>
      <div class="bar">
        <h2 id="tools-title">${Fe[e]}</h2>
        <button class="close" aria-label="Back" @click=${()=>this.querySelector("dialog")?.close()}>✕</button>
      </div>
      ${t?n`<p class="warning" role="alert"><b>Meanwhile,</b> <bdi>${t.asked_by}</bdi> ${we(t)}.</p>`:""}
      ${e==="edit"?n`<question-form edits .about=${this.about} @sent=${i(this,V)}></question-form>`:t?n`<button class="main" @click=${i(this,V)}>Look at the question again</button>`:c(this,o,Je).call(this,e)}
    </dialog>`},Je=function(e){let t=e==="resolve"||e==="correct",s=this.about.kind==="independent"?{[` ${this.market.id}`]:"Yes"," 0":"No"}:Object.fromEntries(i(this,o,W).map(({id:m,name:d})=>[` ${m}`,d])),r=n`<div class="winners">
        ${H("winner","Result",s,this.winner,m=>this.winner=m)}
      </div>
      <label>How do you know? (optional)<input name="evidence" dir="auto" autocomplete="off" /></label>`;return n`<form class="fields" @submit=${i(this,ue)}>
      <b dir="auto">${i(this,o,B)?this.market.name:L(this.about)}</b>
      ${t?r:""}
      <p>${c(this,o,Xe).call(this,e)}</p>
      ${e==="close"?"":c(this,o,Ze).call(this)}
      <p role="status">${i(this,C).note}</p>
      <button class="main" ?disabled=${i(this,C).isBusy||t&&!this.winner}>Confirm</button>
    </form>`},Xe=function(e){if(e==="close")return"Nobody can bet after this, and betting cannot open again.";let t=Math.max(...i(this,o,W).map(m=>m.result===null&&m.challenge_seconds||0)),s=t?pt(t):"at once";return e==="cancel"?`Losses are returned and gains are taken back ${s}. You cannot undo this.`:`${i(this,o,W).every(F)?"":"Betting ends now. "}Winners are paid ${s}. ${t?"Until then, you can correct the result.":""}`},Ze=function(){let e=i(this,o,W).flatMap(({id:t,name:s},r,m)=>fe.positions.filter(({market:d})=>d===t).flatMap(d=>Object.entries({YES:Number(d.yes),NO:Number(d.no)})).filter(([,d])=>d).map(([d,q])=>`${xe(q)} ${d}${m.length>1?` of ${s}`:""}`));return e.length?n`<p><b>You hold ${e.join(" and ")}.</b> Everybody will see that in the question’s history.</p>`:""},ue=new WeakMap,V=new WeakMap,K=function(){i(this,w).start(),this.dispatchEvent(new Event("changed"))},h([E({attribute:!1})],k.prototype,"about",2),h([E({attribute:!1})],k.prototype,"market",2),h([g()],k.prototype,"action",2),h([g()],k.prototype,"winner",2),h([g()],k.prototype,"seenAt",2),k=h([S("question-tools")],k);var Qe="/v1/moderation/webhook",ft={"":"All",give:"Gifts",resolve:"Results",edit:"Edits"},bt=20;async function gt(){let{data:a}=await _("/v1/events?state=closed&periods=current&sort=closing&limit=100");return a.filter(({series:l,markets:e})=>!l&&Ne(e).some(({state:t,proposal:s})=>t==="closed"&&(!s||s.disputed)))}var me=class extends T{render(){return Oe()[1]==="new"?Ce(location.search,n`<new-question .like=${Number(be("like"))}></new-question>`):n`<moderator-overview></moderator-overview>`}};me=h([S("moderator-page")],me);var X,z=class extends T{constructor(){super(...arguments);this.like=0;u(this,X,new P(async()=>{let e=await _(`/v1/events/${this.like}`),t=e.markets.find(({id:s})=>s===Number(be("market")));return t?{...e,name:t.name,markets:[t]}:e}))}firstUpdated(){this.like&&i(this,X).start()}render(){ge("New question");let e=({detail:s})=>{ne(`/events/${s.subject.split(" ")[1]}`,!0),scrollTo(0,0)},t=s=>n`<question-form .about=${s} @sent=${e}></question-form>`;return n`<h1>New question</h1>
      ${this.like?i(this,X).show(t):t()}`}};X=new WeakMap,h([E({attribute:!1})],z.prototype,"like",2),z=h([S("new-question")],z);var Z,j,Y,Q,b,J,et,tt,ye,I=class extends T{constructor(){super(...arguments);u(this,b);this.note="";this.filter="";u(this,Z,new P(gt));u(this,j,new je(e=>(e.set("limit",String(bt)),this.filter&&e.set("action",this.filter),_(`/v1/moderation/requests?${e}`))));u(this,Y,new P(()=>_(Qe)));u(this,Q)}connectedCallback(){super.connectedCallback(),c(this,b,J).call(this),R(this,Q,setInterval(()=>document.hidden||c(this,b,J).call(this),se))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(i(this,Q))}render(){return ge("Moderate"),n`<h1>Moderate</h1>
      <p class="tools">
        <a class="button main" href="/moderate/new">New question</a><a class="button" href="/members">Members</a>
      </p>
      <h2>Awaiting a result</h2>
      ${i(this,Z).show(vt,1)}
      <div class="bar">
        <h2>Who did what</h2>
        ${H("filter","Which actions",ft,this.filter,e=>{this.filter=e,i(this,j).load([])})}
      </div>
      ${i(this,j).isEmpty?n`<p class="soft">Nothing yet.</p>`:i(this,j).show(e=>ae(e,c(this,b,et).call(this,e)))}
      ${i(this,Y).value?c(this,b,tt).call(this,i(this,Y).value):""}`}};Z=new WeakMap,j=new WeakMap,Y=new WeakMap,Q=new WeakMap,b=new WeakSet,J=function(){i(this,j).load(),i(this,Z).start(),Le()==="founder"&&i(this,Y).start()},et=function({id:e,can_take_back:t}){if(!t)return"";let s=()=>this.gift={id:e,note:"The member\u2019s orders are cancelled if the free cash is not enough."};if(this.gift?.id!==e)return n`<p class="tools"><button @click=${s}>Take back</button></p>`;let r=async()=>{this.gift=await Ie(`/v1/moderation/requests/${e}/take-back`,{},"").then(()=>{},m=>({id:e,note:$(N(m))})),c(this,b,J).call(this)};return n`<p role="status">${this.gift.note}</p>
      <p class="tools">
        <button class="main" @click=${r}>Confirm</button
        ><button @click=${()=>this.gift=void 0}>Keep the gift</button>
      </p>`},tt=function({host:e,trouble:t}){return n`<form class="panel fields" @submit=${async r=>{r.preventDefault();let m=r.currentTarget;await c(this,b,ye).call(this,String(new FormData(m).get("url"))),this.note||m.reset()}}>
      <h2>Discord or Slack</h2>
      <p>
        ${e?`New questions and results go to ${e}.`:"Make a webhook for a channel there, and paste its address. New questions and results then appear in it."}
      </p>
      <label>Address of the webhook<input name="url" type="url" required autocomplete="off" /></label>
      <p role="status">${this.note||t&&$(t)}</p>
      <p class="tools">
        <button>Connect</button>
        ${e&&n`<button type="button" @click=${()=>c(this,b,ye).call(this,"")}>Disconnect</button>`}
      </p>
    </form>`},ye=async function(e){this.note=await Te(Qe,{url:e}).then(()=>"",t=>$(N(t))),c(this,b,J).call(this)},h([g()],I.prototype,"note",2),h([g()],I.prototype,"filter",2),h([g()],I.prototype,"gift",2),I=h([S("moderator-overview")],I);function vt(a){return a.length?n`<ul class="record awaiting">
    ${a.map(l=>n`<li>
          <a href=${Ae(l.slug)}>${L(l)}</a>
          <small>Betting ended ${l.closes_at?ie(l.closes_at):""}</small>
        </li>`)}
  </ul>`:n`<p class="soft">None. To resolve, edit or cancel an open question, go to its page.</p>`}export{I as ModeratorOverview,me as ModeratorPage,z as NewQuestion};

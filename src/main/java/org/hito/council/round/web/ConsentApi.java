package org.hito.council.round.web;

import org.hito.council.round.ObjectToConsent;
import org.hito.council.round.ProposeConsent;
import org.hito.council.round.RoundAccess;
import org.hito.platform.Ids;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** A point carried without objection, by API. */
@RestController
@RequestMapping("/api/rounds/{id}/consent")
class ConsentApi {

    private final RoundAccess access;
    private final RoundViews views;
    private final ProposeConsent propose;
    private final ObjectToConsent object;

    ConsentApi(RoundAccess access, RoundViews views, ProposeConsent propose, ObjectToConsent object) {
        this.access = access;
        this.views = views;
        this.propose = propose;
        this.object = object;
    }

    /** The chair of a session takes the point as approved unless somebody objects before {@code consentUntil}. */
    @PostMapping
    RoundView propose(@PathVariable String id) {
        propose.execute(access.visible(Ids.of(id)).id());
        return views.of(access.visible(Ids.of(id)));
    }

    /** With one objection the ordinary vote goes on. */
    @PostMapping("/objection")
    RoundView object(@PathVariable String id) {
        object.execute(access.visible(Ids.of(id)).id());
        return views.of(access.visible(Ids.of(id)));
    }
}

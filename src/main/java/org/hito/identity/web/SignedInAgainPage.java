package org.hito.identity.web;

import org.hito.identity.OpenToFirms;
import org.hito.platform.past.Timeless;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;

/**
 * Where a person arrives after signing in from a page with unsaved text. That page's script also reads it, for the new CSRF token
 * and the id of whoever is signed in.
 */
@Controller
@OpenToFirms
class SignedInAgainPage {

    @Timeless
    @GetMapping("/me/signed-in")
    String show() {
        return "identity/signed-in";
    }
}

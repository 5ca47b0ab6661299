package org.hito.organisation.contact.web;

import org.hito.organisation.contact.PersonSuggestions;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Serves the autocomplete suggestions for a person field. */
@Controller
class PersonAutocompletePages {

    private static final int SHOWN = 8;

    private final PersonSuggestions personSuggestions;

    PersonAutocompletePages(PersonSuggestions personSuggestions) {
        this.personSuggestions = personSuggestions;
    }

    /** @param q the beginnings of name parts */
    @GetMapping("/contacts/names")
    String names(@RequestParam(defaultValue = "") String q, Model model) {
        model.addAttribute("found", personSuggestions.search(q, SHOWN));
        return "organisation/people";
    }
}

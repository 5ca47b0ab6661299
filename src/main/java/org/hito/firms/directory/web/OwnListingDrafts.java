package org.hito.firms.directory.web;

import org.hito.command.NotACommand;
import org.hito.firms.directory.PublishOwnListing;
import org.hito.identity.OpenToFirms;
import org.hito.platform.Ids;
import org.hito.workflow.task.command.CommandFormPage;
import org.hito.workflow.task.command.FormCommands;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/**
 * Autosaves the form in which a signed-in firm edits its entry in the business directory. Firm users cannot reach the
 * general endpoint for drafts.
 */
@Controller
@OpenToFirms
@NotACommand(NotACommand.Reason.FORM_SUPPORT)
class OwnListingDrafts {

    private final FormCommands commands;
    private final CommandFormPage page;

    OwnListingDrafts(FormCommands commands, CommandFormPage page) {
        this.commands = commands;
        this.page = page;
    }

    @PostMapping("/firm/initiatives/{id}/listing/draft")
    ResponseEntity<Object> save(@PathVariable String id, @RequestParam MultiValueMap<String, String> params) {
        return page.autosave(commands.form(PublishOwnListing.class, Ids.ofInitiative(id)), params);
    }
}

package org.hito.assurance.readers.web;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.assurance.readers.InitiativeReaders;
import org.hito.assurance.readers.InitiativeReaders.Access;
import org.hito.initiative.list.InitiativeChoice;
import org.hito.initiative.list.InitiativeChoices;
import org.hito.platform.list.Column;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The auditor's list of who can read each initiative. */
@Controller
class ReadersPages {

    private final InitiativeReaders readers;
    private final InitiativeChoices choices;
    private final Lists lists;

    ReadersPages(InitiativeReaders readers, InitiativeChoices choices, Lists lists) {
        this.readers = readers;
        this.choices = choices;
        this.lists = lists;
    }

    @GetMapping("/audit/readers")
    String readers(
            @RequestParam(required = false) @Nullable UUID initiative,
            @RequestParam(required = false) @Nullable String called,
            Model model) {
        InitiativeChoice choice = choices.seen("", initiative, called);
        Optional<String> chosen = choice.urlOfSingleMatch("/audit/readers");
        if (chosen.isPresent()) {
            return "redirect:" + chosen.get();
        }
        List<UUID> ids = initiative == null
                ? choice.options().stream().map(InitiativeChoice.Option::id).toList()
                : List.of(initiative);
        RecordList<Access> list = lists.of("readers", readers.of(ids));
        columns(list);
        choice.addTo(list);
        if (choice.many()) {
            list.emptyUntilFiltered("readers.called");
        }
        list.addTo(model);
        model.addAttribute("lead", "readers.lead");
        return "fragments/list-page";
    }

    private void columns(RecordList<Access> list) {
        Column<Access> person = list.text("person", it -> it.person().displayName())
                .link(it ->
                        it.person().service() ? null : "/people/" + it.person().id())
                .searched();
        list.text("username", it -> it.person().username()).below(person).searched();
        list.text("initiative", it -> it.initiative().name());
        list.text("through", it -> String.join("; ", it.through())).searched();
        list.text("covers", it -> String.join(" ", it.covers()));
        list.text(
                "tokens",
                it -> it.tokens().isEmpty()
                        ? null
                        : it.tokens().stream()
                                .map(token -> token.label() + " (" + lists.text(token.scope()) + ")")
                                .toList());
        list.time("lastSignIn", Access::lastSignIn).ifAbsent("readers.never");
    }
}

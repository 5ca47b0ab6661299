package org.hito.identity.web;

import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.identity.InvalidAccountData;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.identity.account.ChangeServiceAccount;
import org.hito.identity.account.CreateServiceAccount;
import org.hito.identity.account.ServiceAccount;
import org.hito.identity.account.ServiceAccountInput;
import org.hito.identity.account.ServiceAccounts;
import org.hito.identity.account.ServiceInitiatives;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The form that creates or changes a service account. */
@Controller
@RequestMapping("/service-accounts")
class ServiceAccountPages {

    private static final String VIEW = "identity/service-account-form";

    private final ServiceAccounts accounts;
    private final ServiceInitiatives initiatives;
    private final People people;
    private final Commands commands;

    ServiceAccountPages(ServiceAccounts accounts, ServiceInitiatives initiatives, People people, Commands commands) {
        this.accounts = accounts;
        this.initiatives = initiatives;
        this.people = people;
        this.commands = commands;
    }

    /** A browser sends nothing for unticked boxes, which here means none and not unchanged. */
    record AccountForm(
            @Nullable String name,
            @Nullable Role role,
            @Nullable Set<UUID> initiatives,
            @Nullable Boolean enabled) {

        ServiceAccountInput toInput() {
            return new ServiceAccountInput(
                    name,
                    role == null ? Set.of() : Set.of(role),
                    Objects.requireNonNullElse(initiatives, Set.of()),
                    Boolean.TRUE.equals(enabled));
        }
    }

    @GetMapping("/new")
    ModelAndView blank(@RequestParam(defaultValue = "") String q) {
        return form(
                new ModelAndView(VIEW),
                null,
                new ServiceAccountInput("", Set.of(Role.PROFESSIONAL), Set.of(), true),
                q);
    }

    @PostMapping("/new")
    ModelAndView create(AccountForm form, @RequestParam(defaultValue = "") String q, RedirectAttributes redirect) {
        try {
            return saved(commands.run(CreateServiceAccount.class, Target.NONE, form.toInput()), redirect);
        } catch (InvalidAccountData refused) {
            return form(FormErrorPage.page(VIEW, refused), null, form.toInput(), q);
        }
    }

    @GetMapping("/{id}/edit")
    ModelAndView edit(@PathVariable UUID id, @RequestParam(defaultValue = "") String q) {
        ServiceAccount account = accounts.get(id);
        var stored =
                new ServiceAccountInput(account.name(), account.roles(), account.initiativeIds(), account.enabled());
        return form(new ModelAndView(VIEW), account, stored, q);
    }

    @PostMapping("/{id}/edit")
    ModelAndView change(
            @PathVariable UUID id,
            AccountForm form,
            @RequestParam(defaultValue = "") String q,
            RedirectAttributes redirect) {
        try {
            return saved(commands.run(ChangeServiceAccount.class, Target.of(id), form.toInput()), redirect);
        } catch (InvalidAccountData refused) {
            return form(FormErrorPage.page(VIEW, refused), accounts.get(id), form.toInput(), q);
        }
    }

    /** Offers the account's initiatives and the first others. Where there are more, the page has a search. */
    private ModelAndView form(
            ModelAndView page, @Nullable ServiceAccount account, ServiceAccountInput entered, String searchText) {
        people.require(Role.ADMINISTRATOR);
        var found = initiatives.search(searchText, ServiceInitiatives.OFFERED);
        var offered = Stream.concat(account == null ? Stream.empty() : account.initiatives().stream(), found.stream());
        return page.addObject("account", account)
                .addObject("entered", entered)
                .addObject("allRoles", ServiceAccount.ROLES)
                .addObject("offered", offered.distinct().toList())
                .addObject("searchable", found.size() == ServiceInitiatives.OFFERED || !searchText.isEmpty())
                .addObject("q", searchText);
    }

    private ModelAndView saved(ServiceAccount account, RedirectAttributes redirect) {
        redirect.addFlashAttribute("notice", "service-account.saved");
        return new ModelAndView("redirect:" + accounts.page(account));
    }
}

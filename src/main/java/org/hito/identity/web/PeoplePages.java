package org.hito.identity.web;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.None;
import org.hito.command.Target;
import org.hito.identity.InvalidAccountData;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.identity.account.AddPerson;
import org.hito.identity.account.ChangePerson;
import org.hito.identity.account.PeopleDirectory;
import org.hito.identity.account.PeopleDirectory.WithSeats;
import org.hito.identity.account.PeopleRegister.NewPerson;
import org.hito.identity.password.MakePasswordLink;
import org.hito.identity.password.SetPersonPassword;
import org.hito.identity.signin.ExternalSignIns;
import org.hito.platform.Secret;
import org.hito.platform.download.ListExport;
import org.hito.platform.list.Column;
import org.hito.platform.list.Lists;
import org.hito.platform.list.PageFilter;
import org.hito.platform.list.RecordList;
import org.hito.platform.past.TodayOnly;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;

/** The pages for user accounts, for administrators. Auditors may read. */
@Controller
@RequestMapping("/people")
class PeoplePages {

    private final PeopleDirectory directory;
    private final People people;
    private final ExternalSignIns externalSignIns;
    private final Commands commands;
    private final Lists lists;

    PeoplePages(
            PeopleDirectory directory, People people, ExternalSignIns externalSignIns, Commands commands, Lists lists) {
        this.directory = directory;
        this.people = people;
        this.externalSignIns = externalSignIns;
        this.commands = commands;
        this.lists = lists;
    }

    @ModelAttribute("allRoles")
    List<Role> allRoles() {
        return List.of(Role.values());
    }

    /** The forms are hidden from auditors, and from everyone on pages with an as-of date. */
    @ModelAttribute("mayChange")
    boolean mayChange() {
        return commands.permits(AddPerson.class, None.NONE);
    }

    @GetMapping
    String list(@RequestParam(defaultValue = "") String q, @RequestParam @Nullable Role role, Model model) {
        RecordList<WithSeats> list = lists.of("people", directory.withSeats(q, role));
        Column<WithSeats> name = list.text("name", it -> it.person().displayName())
                .sql("display_name")
                .link(it -> "/people/" + it.person().id());
        list.text("username", it -> it.person().username()).sql("username").below(name);
        list.text("email", it -> it.person().email()).sql("email").below(name);
        Column<WithSeats> roles = list.text("roles", it -> it.person().roles());
        list.text("firm", it -> it.person().firm(), it -> it.name()).below(roles);
        list.flag("active", it -> it.person().enabled()).sql("enabled").filter().exportOnly();
        list.text("seats", it -> null)
                .heading("identity.person.seats")
                .drawnBy("identity/people :: seats")
                .pageOnly();
        list.text(
                        "access",
                        it -> ListExport.text("identity.access." + it.person().access()))
                .heading("identity.person.access")
                .pageOnly();
        list.filter(PageFilter.search("q", "identity.people.search"))
                .filter(PageFilter.select("role", "identity.field.role", Role.values(), "Role"))
                .addTo(model);
        model.addAttribute("others", externalSignIns.offered(ReturnPath.HOME));
        return "identity/people";
    }

    @TodayOnly
    @GetMapping("/new")
    String blank(Model model) {
        people.require(Role.ADMINISTRATOR);
        model.addAttribute("entered", new NewPerson("", "", "", Set.of()));
        return "identity/person-new";
    }

    @PostMapping
    ModelAndView add(
            @RequestParam(defaultValue = "") String username,
            @RequestParam(defaultValue = "") String displayName,
            @RequestParam(defaultValue = "") String email,
            @RequestParam(defaultValue = "") Set<Role> roles,
            @RequestParam(defaultValue = "") String firm) {
        NewPerson entered = new NewPerson(username, displayName, email, roles, firm);
        try {
            var input = new AddPerson.PersonAdded(username, displayName, email, roles, firm);
            return withLink(commands.run(AddPerson.class, Target.NONE, input).value());
        } catch (InvalidAccountData refused) {
            return FormErrorPage.page("identity/person-new", refused).addObject("entered", entered);
        }
    }

    @GetMapping("/{id}")
    ModelAndView show(@PathVariable UUID id) {
        return person(id);
    }

    @PostMapping("/{id}")
    ModelAndView change(
            @PathVariable UUID id,
            @RequestParam(defaultValue = "") String displayName,
            @RequestParam(defaultValue = "") String email,
            @RequestParam(defaultValue = "") Set<Role> roles,
            @RequestParam(defaultValue = "false") boolean enabled,
            @RequestParam @Nullable String firm,
            RedirectAttributes redirect) {
        try {
            String before = people.current().has(Role.ADMINISTRATOR)
                    ? directory.detail(id).person().email()
                    : null;
            commands.run(
                    ChangePerson.class,
                    Target.of(id),
                    new ChangePerson.PersonChanged(displayName, email, roles, enabled, firm));
            boolean revoked = before != null && !before.equalsIgnoreCase(email.strip());
            return saved(id, revoked ? "identity.person.address-changed" : "identity.person.saved", redirect);
        } catch (InvalidAccountData refused) {
            return FormErrorPage.page("identity/person", refused).addObject("detail", directory.detail(id));
        }
    }

    /** Redirects to the person's page if the user reloads the form's response or switches its language. */
    @GetMapping({"/{id}/password-link", "/{id}/password"})
    String back(@PathVariable UUID id) {
        return "redirect:/people/" + id;
    }

    @PostMapping("/{id}/password-link")
    ModelAndView makeLink(@PathVariable UUID id) {
        return withLink(id);
    }

    @PostMapping("/{id}/password")
    ModelAndView setPassword(
            @PathVariable UUID id,
            @RequestParam(defaultValue = "") @Secret String password,
            RedirectAttributes redirect) {
        try {
            commands.run(SetPersonPassword.class, Target.of(id), new SetPersonPassword.NewPassword(password));
            return saved(id, "identity.person.password-set", redirect);
        } catch (InvalidAccountData refused) {
            return FormErrorPage.page("identity/person", refused).addObject("detail", directory.detail(id));
        }
    }

    /** Shows the link in this response rather than after a redirect, because flash attributes are stored in the session. */
    private ModelAndView withLink(UUID id) {
        String path = commands.run(MakePasswordLink.class, Target.of(id)).path();
        return person(id)
                .addObject(
                        "link",
                        ServletUriComponentsBuilder.fromCurrentContextPath().toUriString() + path);
    }

    private ModelAndView person(UUID id) {
        PeopleDirectory.Detail detail = directory.detail(id);
        return detail.person().serviceAccount()
                ? new ModelAndView("redirect:/service-accounts/" + id)
                : new ModelAndView("identity/person", "detail", detail);
    }

    private static ModelAndView saved(UUID id, String flashMessage, RedirectAttributes redirect) {
        redirect.addFlashAttribute("notice", flashMessage);
        return new ModelAndView("redirect:/people/" + id);
    }
}

package org.hito.identity.invitation.web;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.None;
import org.hito.command.Target;
import org.hito.command.UnconfirmedWarnings;
import org.hito.identity.InvalidAccountData;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.identity.invitation.Invitation;
import org.hito.identity.invitation.InvitePerson;
import org.hito.identity.invitation.PersonInvitations;
import org.hito.identity.invitation.PersonInvitations.IssuedInvitation;
import org.hito.identity.invitation.PersonInvitations.NewInvitation;
import org.hito.identity.invitation.RenewPersonInvitation;
import org.hito.identity.web.FormErrorPage;
import org.hito.platform.list.Column;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
import org.hito.platform.past.TodayOnly;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.HttpStatus;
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

/** The invitation pages, for administrators. Auditors may read. */
@Controller
@RequestMapping("/invitations")
class InvitationPages {

    private static final String PAGE = "identity/invitations";
    private static final String LIST = "redirect:/invitations";

    private final PersonInvitations invitations;
    private final People people;
    private final Commands commands;
    private final Lists lists;

    InvitationPages(PersonInvitations invitations, People people, Commands commands, Lists lists) {
        this.invitations = invitations;
        this.people = people;
        this.commands = commands;
        this.lists = lists;
    }

    @ModelAttribute("allRoles")
    List<Role> allRoles() {
        return List.of(Role.values());
    }

    @ModelAttribute("mayChange")
    boolean mayChange() {
        return commands.permits(InvitePerson.class, None.NONE);
    }

    @ModelAttribute("byMail")
    boolean byMail() {
        return invitations.byMail();
    }

    @GetMapping
    String list(Model model) {
        list().addTo(model);
        return PAGE;
    }

    private RecordList<Invitation> list() {
        RecordList<Invitation> list = lists.of("invitations", invitations.source());
        Column<Invitation> name = list.text("name", Invitation::displayName)
                .sql("display_name")
                .searched()
                .link(it -> "/people/" + it.person())
                .note(Invitation::username);
        list.text("email", Invitation::email).sql("email").searched().below(name);
        list.text("roles", Invitation::roles);
        list.status("status", Invitation.State.class, Invitation::state)
                .sql("state")
                .filter()
                .drawnBy("identity/invitations :: state");
        list.time("date", Invitation::madeAt).sql("made_at");
        list.time("until", Invitation::expiresAt).exportOnly();
        if (mayChange()) {
            list.buttons("identity/invitations :: buttons");
        }
        return list.empty("mail", "identity.invitations.none", "identity.invitations.none.text");
    }

    @GetMapping("/new")
    @TodayOnly
    ModelAndView blank() {
        String language = LocaleContextHolder.getLocale().getLanguage();
        return form(new ModelAndView("identity/invitation-new"), new NewInvitation("", "", Set.of(), null, language));
    }

    @PostMapping
    ModelAndView invite(
            @RequestParam(defaultValue = "") String displayName,
            @RequestParam(defaultValue = "") String email,
            @RequestParam(defaultValue = "") Set<Role> roles,
            @RequestParam @Nullable UUID seat,
            @RequestParam(defaultValue = "es") String language,
            Model model,
            RedirectAttributes redirect) {
        NewInvitation entered = new NewInvitation(displayName, email, roles, seat, language);
        try {
            var input = new InvitePerson.InvitedPerson(displayName, email, roles, seat, language);
            return showResult(commands.run(InvitePerson.class, Target.NONE, input), model, redirect);
        } catch (InvalidAccountData refused) {
            return form(FormErrorPage.page("identity/invitation-new", refused), entered);
        } catch (UnconfirmedWarnings question) {
            ModelAndView page = new ModelAndView("identity/invitation-new", "doubts", UnconfirmedWarnings.texts());
            page.setStatus(HttpStatus.UNPROCESSABLE_CONTENT);
            return form(page, entered);
        }
    }

    /** Redirects to the list if the user reloads the form's response or switches its language. */
    @GetMapping("/{id}/again")
    String back(@PathVariable UUID id) {
        return LIST;
    }

    @PostMapping("/{id}/again")
    ModelAndView again(
            @PathVariable UUID id,
            @RequestParam(defaultValue = "false") boolean byHand,
            Model model,
            RedirectAttributes redirect) {
        return showResult(
                commands.run(
                        RenewPersonInvitation.class, Target.of(id), new RenewPersonInvitation.RenewalRequest(byHand)),
                model,
                redirect);
    }

    /** Shows the link in this response rather than after a redirect, because flash attributes are stored in the session. */
    private ModelAndView showResult(IssuedInvitation issuedInvitation, Model model, RedirectAttributes redirect) {
        if (issuedInvitation.path() == null) {
            redirect.addFlashAttribute("notice", "identity.invitation.sent");
            return new ModelAndView(LIST);
        }
        String here = ServletUriComponentsBuilder.fromCurrentContextPath().toUriString();
        list().withoutExport().addTo(model);
        return new ModelAndView(PAGE)
                .addObject("link", here + issuedInvitation.path())
                .addObject("invited", people.find(issuedInvitation.person()).orElseThrow());
    }

    private ModelAndView form(ModelAndView page, NewInvitation entered) {
        return page.addObject("entered", entered).addObject("seats", invitations.vacantSeats());
    }
}

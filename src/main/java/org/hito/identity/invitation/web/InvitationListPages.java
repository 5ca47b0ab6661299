package org.hito.identity.invitation.web;

import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.NotACommand;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.identity.invitation.InviteList;
import org.hito.identity.invitation.PeopleColumn;
import org.hito.identity.invitation.PersonInvitations;
import org.hito.identity.invitation.SendInvitationList;
import org.hito.identity.invitation.SendInvitationList.InvitedOfList;
import org.hito.platform.BadInput;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.multipart.MultipartFile;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;

/** A list of people from a spreadsheet: brought, shown, and everybody on it invited. */
@Controller
@RequestMapping("/invitations/lists")
class InvitationListPages {

    private static final String PATH = "redirect:/invitations/lists/";

    private final InviteList lists;
    private final PersonInvitations invitations;
    private final People people;
    private final Commands commands;

    InvitationListPages(InviteList lists, PersonInvitations invitations, People people, Commands commands) {
        this.lists = lists;
        this.invitations = invitations;
        this.people = people;
        this.commands = commands;
    }

    @GetMapping
    String blank() {
        people.require(Role.ADMINISTRATOR);
        return "identity/invitation-list-new";
    }

    @PostMapping
    @NotACommand(value = NotACommand.Reason.UPLOAD, api = "POST /api/invitation-lists")
    ModelAndView bring(@RequestParam MultipartFile file) throws IOException {
        people.require(Role.ADMINISTRATOR);
        try {
            String name = Objects.requireNonNullElse(file.getOriginalFilename(), "");
            return new ModelAndView(
                    PATH + lists.bring(name, file.getBytes(), null).id());
        } catch (BadInput wrong) {
            ModelAndView page = new ModelAndView("identity/invitation-list-new", "refused", wrong);
            page.setStatus(wrong.status());
            return page;
        }
    }

    @GetMapping("/{id}")
    ModelAndView show(@PathVariable UUID id) {
        return new ModelAndView("identity/invitation-list", "list", lists.read(id))
                .addObject("choices", PeopleColumn.values())
                .addObject("byMail", invitations.byMail());
    }

    /** Whoever reloads the answer to a form, or changes its language, comes back to the invitations. */
    @GetMapping("/{id}/send")
    String back(@PathVariable UUID id) {
        return "redirect:/invitations";
    }

    @PostMapping("/{id}/columns")
    @NotACommand(value = NotACommand.Reason.UPLOAD, api = "POST /api/invitation-lists")
    String tell(@PathVariable UUID id, @RequestParam(name = "column", defaultValue = "") List<String> told) {
        List<@Nullable PeopleColumn> columns = new ArrayList<>();
        told.forEach(it -> columns.add(it.isEmpty() ? null : PeopleColumn.valueOf(it)));
        lists.tell(id, columns);
        return PATH + id;
    }

    /** Links are shown by this answer alone. */
    @PostMapping("/{id}/send")
    ModelAndView send(@PathVariable UUID id, HttpServletRequest request, RedirectAttributes redirect) {
        List<InvitedOfList> sent =
                commands.run(SendInvitationList.class, Target.of(request).withId(id));
        List<InvitedOfList> byHand =
                sent.stream().filter(it -> it.sent().path() != null).toList();
        if (byHand.isEmpty()) {
            redirect.addFlashAttribute("notice", "identity.list.sent");
            return new ModelAndView("redirect:/invitations");
        }
        return new ModelAndView("identity/invitation-links", "links", byHand)
                .addObject("mailed", sent.size() - byHand.size())
                .addObject(
                        "here",
                        ServletUriComponentsBuilder.fromCurrentContextPath().toUriString());
    }
}

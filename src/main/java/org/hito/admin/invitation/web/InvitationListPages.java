package org.hito.admin.invitation.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.UUID;
import org.hito.admin.invitation.PeopleImporter;
import org.hito.admin.invitation.SendInvitationList;
import org.hito.admin.invitation.SendInvitationList.InvitedListEntry;
import org.hito.command.Commands;
import org.hito.command.NotACommand;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.identity.invitation.PersonInvitations;
import org.hito.spreadsheet.mapping.MappingSummary;
import org.hito.spreadsheet.upload.Upload;
import org.hito.spreadsheet.upload.UploadForm;
import org.hito.spreadsheet.upload.UploadedFile;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.multipart.MultipartFile;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;

/** The pages for uploading a spreadsheet of people, previewing it and inviting them. */
@Controller
@RequestMapping("/invitations/lists")
class InvitationListPages {

    private final PeopleImporter peopleImporter;
    private final UploadForm uploadForm;
    private final PersonInvitations invitations;
    private final People people;
    private final Commands commands;

    InvitationListPages(
            PeopleImporter peopleImporter,
            UploadForm uploadForm,
            PersonInvitations invitations,
            People people,
            Commands commands) {
        this.peopleImporter = peopleImporter;
        this.uploadForm = uploadForm;
        this.invitations = invitations;
        this.people = people;
        this.commands = commands;
    }

    @GetMapping
    String blank() {
        people.require(Role.ADMINISTRATOR);
        return "admin/invitation-list-new";
    }

    @PostMapping
    @NotACommand(value = NotACommand.Reason.UPLOAD, api = "POST /api/invitation-lists")
    String upload(
            @RequestParam(required = false) @Nullable List<MultipartFile> file,
            Model model,
            HttpServletResponse response) {
        return uploadForm.submit(peopleImporter, null, () -> UploadedFile.of(file), model, response, this::blank);
    }

    @GetMapping("/{id}")
    ModelAndView show(@PathVariable UUID id) {
        Upload upload = peopleImporter.open(id);
        if (!upload.mapping().settled()) {
            return new ModelAndView("redirect:" + Upload.columnsPath(id));
        }
        return new ModelAndView("admin/invitation-list", "list", peopleImporter.read(upload))
                .addObject("summary", MappingSummary.of(upload.mapping()))
                .addObject("byMail", invitations.byMail());
    }

    /** Redirects to the invitations if the user reloads the form's response or switches its language. */
    @GetMapping("/{id}/send")
    String back(@PathVariable UUID id) {
        return "redirect:/invitations";
    }

    /** The links are shown only in this response. */
    @PostMapping("/{id}/send")
    ModelAndView send(@PathVariable UUID id, HttpServletRequest request, RedirectAttributes redirect) {
        List<InvitedListEntry> sent =
                commands.run(SendInvitationList.class, Target.of(request).withId(id));
        List<InvitedListEntry> byHand =
                sent.stream().filter(it -> it.sent().path() != null).toList();
        if (byHand.isEmpty()) {
            redirect.addFlashAttribute("notice", "identity.list.sent");
            return new ModelAndView("redirect:/invitations");
        }
        return new ModelAndView("admin/invitation-links", "links", byHand)
                .addObject("mailed", sent.size() - byHand.size())
                .addObject(
                        "here",
                        ServletUriComponentsBuilder.fromCurrentContextPath().toUriString());
    }
}

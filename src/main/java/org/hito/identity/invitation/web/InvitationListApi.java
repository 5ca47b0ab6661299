package org.hito.identity.invitation.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.command.NotACommand;
import org.hito.identity.invitation.InviteList;
import org.hito.identity.invitation.PeopleColumn;
import org.hito.identity.invitation.PeopleList;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.multipart.MultipartFile;

/** A list of people from a spreadsheet by API: read first, invited by a second call. */
@RestController
@RequestMapping("/api/invitation-lists")
class InvitationListApi {

    private final InviteList lists;

    InvitationListApi(InviteList lists) {
        this.lists = lists;
    }

    @PostMapping(consumes = MediaType.MULTIPART_FORM_DATA_VALUE)
    @NotACommand(NotACommand.Reason.UPLOAD)
    @Operation(
            summary =
                    "Reads a CSV or XLSX file and says line by line what is wrong in it; nobody is invited yet. The list that"
                            + " one brought before is forgotten")
    ResponseEntity<PeopleList> bring(
            @RequestParam MultipartFile file,
            @Parameter(
                            description =
                                    "What each column holds, from the left, with nothing for one that is not used; without this"
                                            + " the headings say it")
                    @RequestParam(required = false)
                    @Nullable
                    List<@Nullable PeopleColumn> columns)
            throws IOException {
        String name = Objects.requireNonNullElse(file.getOriginalFilename(), "");
        PeopleList read = lists.bring(name, file.getBytes(), columns);
        return ResponseEntity.created(URI.create("/api/invitation-lists/" + read.id()))
                .body(read);
    }

    @GetMapping("/{id}")
    @Operation(summary = "One's own list, for a day")
    PeopleList read(@PathVariable UUID id) {
        return lists.read(id);
    }
}

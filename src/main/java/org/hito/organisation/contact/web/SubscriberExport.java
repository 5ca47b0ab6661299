package org.hito.organisation.contact.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import java.nio.charset.StandardCharsets;
import org.hito.organisation.contact.NewsSubscribers;
import org.hito.platform.Ids;
import org.hito.platform.download.Csv;
import org.hito.platform.download.ExpensiveExport;
import org.hito.platform.past.TodayOnly;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** A CSV file for mailing tools. Its headings are English in every language, because those tools match columns by them. */
@RestController
class SubscriberExport {

    private final NewsSubscribers subscribers;

    SubscriberExport(NewsSubscribers subscribers) {
        this.subscribers = subscribers;
    }

    @GetMapping({"/api/initiatives/{id}/newsletter-contacts.csv", "/initiatives/{id}/newsletter-contacts.csv"})
    @TodayOnly
    @ExpensiveExport
    @Operation(summary = "Export the contacts who consented to news")
    @ApiResponse(
            responseCode = "200",
            description = "One row for each address, in UTF-8",
            content = @Content(mediaType = "text/csv", schema = @Schema(type = "string", format = "binary")))
    ResponseEntity<byte[]> csv(@PathVariable String id) {
        StringBuilder csv = new StringBuilder("\ufeffEmail,Name,Company,Position,Consent date\r\n");
        subscribers
                .export(Ids.ofInitiative(id))
                .forEach(it ->
                        csv.append(Csv.line(it.mail(), it.name(), it.organisation(), it.position(), it.consentedOn())));
        return ResponseEntity.ok()
                .contentType(new MediaType("text", "csv", StandardCharsets.UTF_8))
                .header(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"newsletter-contacts.csv\"")
                .body(csv.toString().getBytes(StandardCharsets.UTF_8));
    }
}

package org.hito.admin;

import org.hito.identity.erasure.DataErased;
import org.hito.spreadsheet.upload.UploadStore;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Deletes pending spreadsheet uploads when a person's data are erased, because the files cannot be searched for that person. */
@Component
class UploadErasure {

    private final UploadStore uploads;

    UploadErasure(UploadStore uploads) {
        this.uploads = uploads;
    }

    @EventListener(DataErased.class)
    void erased() {
        uploads.deleteAll();
    }
}

package org.hito.initiative.document;

import java.util.UUID;

/** Lets a module allow uploads to an initiative by a user outside its team, such as one who has a task in it. */
public interface UploadGrant {

    boolean mayUpload(UUID initiative);
}

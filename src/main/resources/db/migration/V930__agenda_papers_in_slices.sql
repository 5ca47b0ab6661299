-- Papers are downloaded in slices. Uncompressed storage lets substring() read one slice without reading the bytes before it.
ALTER TABLE council_agenda_paper ALTER COLUMN content SET STORAGE EXTERNAL;

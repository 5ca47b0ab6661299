-- The day that the director has set for the launch. Without one, it follows from the third milestone.
CREATE TABLE initiative_launch_plan (
  initiative uuid PRIMARY KEY REFERENCES initiative,
  planned    date
);
SELECT keep_past('initiative_launch_plan');

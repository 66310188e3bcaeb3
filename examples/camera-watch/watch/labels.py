"""Classifies the labels of models as faces, people or things."""

from __future__ import annotations

from itertools import chain

import detectnet
import ssd
from yolo import COCO

FACE = "face"  # among the supported models, only PeopleNet detects faces
FACE_LABELS = FACE, "head"
# A user's own model may use any label for people, so every label that is not in this set is treated as a person.
NON_PERSON_LABELS = {label.casefold() for label in (*COCO, *ssd.LABELS, *chain(*detectnet.LABELS.values()))} - {"person", *FACE_LABELS}
